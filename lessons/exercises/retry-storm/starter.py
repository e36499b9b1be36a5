from messages import JobAnswer, JobBody, Machine
from netsplit import Refused


def main(machine: Machine) -> None:
    @machine.on("job")
    async def job(body: JobBody, sender: str) -> JobAnswer:
        while True:
            try:
                return await machine.call("server", "upload", body)
            except (Refused, TimeoutError):
                pass  # The server is busy. Try again.
