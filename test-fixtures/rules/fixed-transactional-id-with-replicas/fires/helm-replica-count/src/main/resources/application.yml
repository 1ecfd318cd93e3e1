harvest:
  field-topic: fields.harvested
  silo-topic: silos.filled
  transactional-id: harvest-booking # expect: fixed-transactional-id-with-replicas (error)
