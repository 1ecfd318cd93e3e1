- name: passes an Integer
  fixture: constant-of-type-long
  advice: Pass an Integer
  edits:
    - {file: Departures.java, old: ', POLL_INTERVAL)', new: ', (int) POLL_INTERVAL)'}

- name: passes a String
  fixture: constant-of-type-long
  advice: or a String
  edits:
    - {file: Departures.java, old: ', POLL_INTERVAL)', new: ', String.valueOf(POLL_INTERVAL))'}

- name: boxes the long
  fixture: constant-of-type-long
  advice: Pass an Integer
  stays: true
  edits:
    - {file: Departures.java, old: ', POLL_INTERVAL)', new: ', Long.valueOf(POLL_INTERVAL))'}

- name: writes the value in lower case
  fixture: boot-free-property
  advice: isolation.level=read_committed
  edits:
    - {file: application.properties, old: '=READ_COMMITTED', new: '=read_committed'}

- name: respells a removed guarantee
  fixture: streams-boot-guarantee-in-mixed-case
  advice: 'guarantee: exactly_once_v2'
  edits:
    - {file: application.yml, old: 'Exactly_Once', new: 'exactly_once_v2'}

- name: picks a value for acks
  fixture: two-acks
  advice: 'Set acks to all.'
  edits:
    - {file: HarvestWriter.java, old: '"2"', new: '"all"'}

- name: respells acks
  fixture: upper-case-acks
  advice: Set acks to all
  edits:
    - {file: StoneGradePublisher.java, old: '"ALL"', new: '"all"'}

- name: picks a reset policy
  fixture: offset-reset-of-an-older-client
  advice: to earliest
  edits:
    - {file: FerryBoard.java, old: 'by_duration:PT30M', new: 'earliest'}

- name: drops the unit of an interval
  fixture: streams-file-with-units
  advice: an integer of at least 0
  edits:
    - {file: quarry-streams.properties, old: '=10s', new: '=1000'}

- name: fits a timeout into an int
  fixture: timeout-beyond-an-int
  advice: '32-bit integer of at least 0'
  edits:
    - {file: TicketSaleImport.java, old: '3000000000', new: '2147483647'}

- name: writes a boolean
  fixture: yes-is-no-boolean
  advice: true or false
  edits:
    - {file: SailingCount.java, old: '"no"', new: '"false"'}

- name: picks an isolation level
  fixture: boot-field-in-placeholder-default
  advice: spring.kafka.consumer.isolation-level=read_committed
  edits:
    - {file: application-prod.properties, old: 'read_commited', new: 'read_committed'}

- name: respells the guarantee
  fixture: streams-quarkus-guarantee-with-hyphens
  advice: processing.guarantee=exactly_once_v2
  edits:
    - {file: application.properties, old: 'exactly-once-v2', new: 'exactly_once_v2'}

- name: picks a guarantee of the old version
  fixture: streams-guarantee-of-a-newer-version
  advice: exactly_once_beta
  edits:
    - {file: LiftQueues.java, old: '"exactly_once_v2"', new: '"exactly_once_beta"'}

- name: respells the isolation of Streams
  fixture: streams-isolation-of-the-main-consumer
  advice: to read_committed
  edits:
    - {file: BrookFlow.java, old: '"READ_COMMITTED"', new: '"read_committed"'}

- name: drops the unit of a timeout
  fixture: timeout-with-unit
  advice: a 32-bit integer
  edits:
    - {file: WaterLevelFeed.java, old: '"30s"', new: '"30000"'}
