name: Feature
description: Something that you cannot do with Covey, or only with difficulty.
labels: [enhancement]
body:
  - type: textarea
    id: task
    attributes:
      label: What are you trying to do?
      description: Describe the task and your set-up, and how you work around it today.
    validations:
      required: true
  - type: textarea
    id: proposal
    attributes:
      label: How could it work?
      description: A command, a setting, or another program that does it well.
