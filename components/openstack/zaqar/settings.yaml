zaqar:
  description: Zaqar, the messaging service.
