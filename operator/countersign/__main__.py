"""Entry point of the command ``countersign``."""

from countersign.cli.app import app


def main() -> None:
    app()


if __name__ == "__main__":
    main()
