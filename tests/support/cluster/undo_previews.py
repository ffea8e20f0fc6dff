"""Reads the preview of an undo as one of the users."""

import asyncio

from countersign.client.api import connect
from countersign.client.undo_preview import preview_undo
from countersign.i18n.language import ENGLISH


def as_user(team, user, read, name):
    async def run():
        async with connect(str(team.cluster.kubeconfig), user, team.namespace) as client:
            return await read(client, await client.request(name))

    return asyncio.run(run())


async def preview_of(client, request):
    return await preview_undo(client, request, await client.who(), ENGLISH)
