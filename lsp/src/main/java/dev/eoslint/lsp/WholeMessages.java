package dev.eoslint.lsp;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.jsonrpc.MessageConsumer;
import org.eclipse.lsp4j.jsonrpc.MessageIssueHandler;
import org.eclipse.lsp4j.jsonrpc.MessageProducer;
import org.eclipse.lsp4j.jsonrpc.RemoteEndpoint;
import org.eclipse.lsp4j.jsonrpc.json.ConcurrentMessageProcessor;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageProducer;
import org.eclipse.lsp4j.services.LanguageClient;
import org.jspecify.annotations.Nullable;

/**
 * Builds a launcher that takes each message off the stream before it parses it. LSP4J 1.0 parses
 * from the stream, and takes the rest of a message that it gives up on for the header of the next.
 */
final class WholeMessages extends Launcher.Builder<LanguageClient> {

  private @Nullable MessageProducer producer;

  @Override
  protected RemoteEndpoint createRemoteEndpoint(MessageJsonHandler json) {
    RemoteEndpoint endpoint = super.createRemoteEndpoint(json);
    producer = new Producer(input, json, endpoint);
    return endpoint;
  }

  @Override
  protected ConcurrentMessageProcessor createMessageProcessor(
      MessageProducer replaced, MessageConsumer consumer, LanguageClient client) {
    return super.createMessageProcessor(Objects.requireNonNull(producer), consumer, client);
  }

  private static final class Producer extends StreamMessageProducer {

    Producer(InputStream input, MessageJsonHandler json, MessageIssueHandler issues) {
      super(input, json, issues);
    }

    @Override
    protected boolean handleMessage(InputStream input, Headers headers) {
      try {
        byte[] body = input.readNBytes(headers.contentLength);
        return body.length == headers.contentLength
            && super.handleMessage(new ByteArrayInputStream(body), headers);
      } catch (IOException closed) {
        fireStreamClosed(closed);
        return false;
      }
    }
  }
}
