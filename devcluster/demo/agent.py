"""An agent without a model, and Alice's browser without a window: a step of the demo."""

import asyncio
import os
import re
from asyncio.subprocess import DEVNULL, PIPE
from typing import Any, Final

import httpx
from mcp import Client, StdioServerParameters

_SERVER: Final = StdioServerParameters(
    command="kubectl", args=["countersign", "mcp", "--context=agent"], env=dict(os.environ)
)
_PAGE: Final = ("countersign", "ui", "--context=alice", "--no-browser")


async def main() -> None:
    """Propose an action, let Alice approve it, and wait for the outcome."""
    async with Client(_SERVER) as client:

        async def call(tool: str, **arguments: str) -> dict[str, Any]:
            return dict((await client.call_tool(tool, arguments)).structured_content or {})

        request = await call(
            "propose_action", action="scale deployment web to 4 replicas", reason="Sale at 20:00."
        )
        print(f"agent: I have proposed this: {request['plan']['summary']}.", flush=True)
        print(f"alice: {await approve(request['name'])}", flush=True)
        while not request["finished"]:
            request = await call("wait_for_request", name=request["name"])
        print(f"agent: {request['phase']}. {request['message']}")


async def approve(name: str) -> str:
    """Open Alice's page and press its button. Returns a description of what she did."""
    server = await asyncio.create_subprocess_exec("kubectl", *_PAGE, stdout=PIPE, stderr=DEVNULL)
    try:
        line = await server.stdout.readline() if server.stdout else b""
        [link] = re.findall(r"http://\S+", line.decode())
        address = link.partition("/login")[0]
        # On a busy machine, the first page can take longer than the default of 5 seconds.
        async with httpx.AsyncClient(
            base_url=address, follow_redirects=True, timeout=60
        ) as browser:
            await browser.get(link)
            page = await browser.get(f"/requests/{name}")
            button = f"/requests/{name}/approve"
            fields = page.text.partition(f'action="{button}"')[2].partition("</form>")[0]
            form = dict(re.findall(r'name="(\w+)" value="([^"]*)"', fields))
            answer = await browser.post(button, data=form, headers={"Origin": address})
            answer.raise_for_status()
    finally:
        server.terminate()
        await server.wait()
    return f"I have pressed Approve on {address}/requests/{name}"


if __name__ == "__main__":
    asyncio.run(main())
