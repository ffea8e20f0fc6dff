"""The archive of requests that were deleted from the cluster."""

import sqlalchemy as sa
from alembic import op

revision = "0002"
down_revision = "0001"


def upgrade() -> None:
    op.create_table(
        "countersign_request",
        sa.Column("id", sa.String(253), primary_key=True),
        sa.Column("ended_at", sa.DateTime(timezone=True), nullable=False, index=True),
        sa.Column("namespace", sa.Text, nullable=False),
        sa.Column("document", sa.Text, nullable=False),
        sa.Index("ix_countersign_request_namespace", "namespace", "ended_at"),
    )
