"""Carries the connections between local nodes, to count their bytes and to delay them."""
import asyncio
import contextlib
import threading
import time

CHUNK_BYTES = 1 << 16
CHUNKS_IN_FLIGHT_MAX = 256


class Relay:
    def __init__(self, host):
        self.host = host
        self.bytes = 0
        self.round_trip_seconds = 0
        self.servers = []
        self.loop = asyncio.new_event_loop()
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()

    def open(self, target_port):
        """Returns a port whose connections go to this one."""
        serving = asyncio.start_server(
            lambda reader, writer: self._connect(reader, writer, target_port), self.host, 0)
        self.servers.append(asyncio.run_coroutine_threadsafe(serving, self.loop).result(10))
        return self.servers[-1].sockets[0].getsockname()[1]

    def close(self):
        asyncio.run_coroutine_threadsafe(self._stop(), self.loop).result(10)
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join(10)

    async def _stop(self):
        for server in self.servers:
            server.close()
        tasks = asyncio.all_tasks() - {asyncio.current_task()}
        if tasks:
            await asyncio.wait(tasks, timeout=5)

    async def _connect(self, reader, writer, target_port):
        with contextlib.closing(writer), contextlib.suppress(OSError):
            target_reader, target_writer = await asyncio.open_connection(self.host, target_port)
            with contextlib.closing(target_writer):
                await asyncio.gather(self._carry(reader, target_writer),
                                     self._carry(target_reader, writer))

    async def _carry(self, reader, writer):
        chunks = asyncio.Queue(CHUNKS_IN_FLIGHT_MAX)
        await asyncio.gather(self._receive(reader, chunks), self._deliver(chunks, writer))

    async def _receive(self, reader, chunks):
        with contextlib.suppress(OSError):
            while chunk := await reader.read(CHUNK_BYTES):
                self.bytes += len(chunk)
                await chunks.put((time.monotonic() + self.round_trip_seconds / 2, chunk))
        await chunks.put(None)

    async def _deliver(self, chunks, writer):
        while item := await chunks.get():
            due, chunk = item
            await asyncio.sleep(due - time.monotonic())
            if not writer.is_closing():
                writer.write(chunk)
                with contextlib.suppress(OSError):
                    await writer.drain()
        writer.close()
