name: Report a problem
description: A run, an explanation, a lesson or the page is wrong.
body:
  - type: textarea
    id: link
    attributes:
      label: Link to the run
      description: >-
        Choose Share → Copy link at the moment that looks wrong. The link contains the whole run, so it also works if
        your copy of Raftwerk is private. If there is no run, give the command or the steps instead.
      render: text
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What is shown, and what did you expect?
      description: For a rule of the protocol, name the section of the paper or the Kafka method if you can.
    validations:
      required: true
  - type: input
    id: environment
    attributes:
      label: Version and browser
