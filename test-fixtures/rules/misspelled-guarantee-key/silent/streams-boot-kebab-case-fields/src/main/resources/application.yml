spring:
  kafka:
    bootstrap-servers: kafka:9092
    streams:
      application-id: pilot-shifts
      auto-startup: true
      state-store-cache-max-size: 10MB
      processing-guarantee: exactly_once_v2 # expect: ignored-guarantee-setting
      cleanup:
        on-startup: false
      properties:
        commit.interval.ms: 1000
