"""Plays the load balancer of a Service. It always takes the first ready pod, so a client reaches the others only through the relay."""
import asyncio
import contextlib
import sys

from api import HOST, NAMESPACE, call

SERVICE, PORT = sys.argv[1:]


def first_endpoint() -> tuple[str, int]:
    slices = call(f"/apis/discovery.k8s.io/v1/namespaces/{NAMESPACE}/endpointslices?labelSelector=kubernetes.io/service-name={SERVICE}")
    _, address, port = min(
        (endpoint["targetRef"]["name"], endpoint["addresses"][0], port["port"])
        for one in slices["items"]
        for port in one["ports"] or []
        for endpoint in one["endpoints"] or []
        if endpoint["conditions"]["ready"]
    )
    return address, port


async def copy(source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
    with contextlib.closing(sink), contextlib.suppress(OSError):
        while piece := await source.read(65536):
            sink.write(piece)
            await sink.drain()


async def forward(from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
    with contextlib.closing(to_client):
        from_pod, to_pod = await asyncio.open_connection(*await asyncio.to_thread(first_endpoint))
        await asyncio.gather(copy(from_client, to_pod), copy(from_pod, to_client))


async def main() -> None:
    await (await asyncio.start_server(forward, HOST, int(PORT))).serve_forever()


asyncio.run(main())
