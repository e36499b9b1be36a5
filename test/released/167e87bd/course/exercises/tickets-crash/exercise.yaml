title: "Tickets 2: survive a crash"
about: Keep counting after a restart.
continues: tickets-count
order: 2
minutes: 5

task: |
  Now the office can crash, and restarts within 100 ms. Still give no number out twice.

starter: { breaks: unique }

tips:
  - What is left after a crash?
  - Keep the number on the disk.
  - Sync before you answer.

reasons: |
  Only what was synced survives a crash.
