description: Rules for an OpenStack cloud in production
runtime: nodejs
version: 0.4.0
