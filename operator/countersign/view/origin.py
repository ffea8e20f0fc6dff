"""Where a change belongs in Git, as the client has read it with one viewer's permissions."""

from collections.abc import Iterator, Sequence

from pydantic import Field

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.schema.models import LeanModel
from countersign.view.model import Section


class GitOpsSource(LeanModel):
    """A repository that manifests, a chart or values files come from."""

    repository: str = Field(default="", description="Its URL, without credentials.")
    path: str = ""
    chart: str = ""
    revision: str = Field(default="", description="The tracked branch, tag or version.")
    resolved_revision: str = Field(default="", description="What that was when last read.")
    ref: str = Field(default="", description="The name by which values files refer to it: $ref.")
    values_files: tuple[str, ...] = ()


class GitOpsOwner(LeanModel):
    """An Application, ApplicationSet, Kustomization or HelmRelease."""

    name: str = Field(description="Its kind, namespace and name.")
    sources: tuple[GitOpsSource, ...] = ()
    overrides: tuple[str, ...] = Field(
        default=(), description="Its own fields that override what the sources contain."
    )
    unread: str = Field(default="", description="The object that could not be read.")


class Origin(LeanModel):
    """Where the manifest of a target comes from."""

    target: str
    owners: tuple[GitOpsOwner, ...] = Field(
        description="The first one applies the target. Each further one creates the one before it."
    )


def origin_sections(origins: Sequence[Origin], language: Language) -> tuple[Section, ...]:
    """One section for all origins; none if there are no origins."""
    lines = tuple(language.word(each) for origin in origins for each in _lines(origin))
    return (Section(language.word(Phrase("In Git")), lines),) if lines else ()


def _lines(origin: Origin) -> Iterator[Phrase]:
    managed = origin.target
    for owner in origin.owners:
        if owner.name == managed:
            yield Phrase("{name} applies its own manifest.").of(name=managed)
        else:
            yield Phrase("{name} comes from {owner}.").of(name=managed, owner=owner.name)
        for source in owner.sources:
            yield from (each for each in _of_source(source) if each.values["value"])
        if owner.overrides:
            yield Phrase("Overrides: {value}").of(value=", ".join(owner.overrides))
        if owner.unread:
            unread = Phrase("{name} was not found, or you do not have permission to read it.")
            yield unread.of(name=owner.unread)
        managed = owner.name


def _of_source(source: GitOpsSource) -> Iterator[Phrase]:
    revision, resolved = source.revision, source.resolved_revision
    both = f"{revision} ({resolved})" if revision and resolved not in ("", revision) else ""
    ref = f" (${source.ref})" if source.ref else ""
    yield Phrase("Repository: {value}").of(value=source.repository + ref)
    yield Phrase("Path: {value}").of(value=source.path)
    yield Phrase("Chart: {value}").of(value=source.chart)
    yield Phrase("Revision: {value}").of(value=both or revision or resolved)
    yield Phrase("Values files: {value}").of(value=", ".join(source.values_files))
