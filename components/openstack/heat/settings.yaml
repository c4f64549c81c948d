heat:
  description: Heat, the orchestration service.
