package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.model.ApplicationModule;

/**
 * An HTTP request with an idempotency key in a header.
 *
 * @param sender the application that sends it
 * @param file the file of the call that sends it
 * @param verb its HTTP method
 * @param base the address of its client; empty if that is not known
 * @param url its own address. Both addresses have braces for each part that is not known
 * @param header the name of the header
 */
public record KeyedRequest(
    ApplicationModule sender, String file, String verb, String base, String url, String header) {}
