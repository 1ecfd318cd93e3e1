spring:
  kafka:
    producer:
      transaction-id-prefix: ${invoices.prefix} # expect: not-checked (error)
invoices:
  prefix: ${TX}
