package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.reports.cache.ResultCache;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.services.LanguageClient;

/** Speaks the Language Server Protocol with one editor. */
public final class Server {

  private Server() {}

  /**
   * Serves until the editor sends {@code exit} or closes {@code in}.
   *
   * @param cache where results are kept for the next start
   * @param mavenRepository the local repository from which inherited versions are read
   * @param version the version that the server announces
   * @return whether the editor asked for a shutdown first
   */
  public static boolean serve(
      Linter linter,
      ResultCache cache,
      Optional<Path> mavenRepository,
      String version,
      InputStream in,
      OutputStream out) {
    return serve(new Backend(linter, cache, mavenRepository, () -> {}), version, in, out);
  }

  static boolean serve(Backend backend, String version, InputStream in, OutputStream out) {
    ExecutorService reader =
        Executors.newSingleThreadExecutor(task -> TaskThread.daemon("eoslint-reader", task));
    try (Endpoints endpoints = new Endpoints(backend, version)) {
      Launcher<LanguageClient> launcher =
          new WholeMessages()
              .setLocalService(endpoints)
              .setRemoteInterface(LanguageClient.class)
              .setInput(in)
              .setOutput(out)
              .setExecutorService(reader)
              .validateMessages(true)
              .create();
      endpoints.connect(launcher.getRemoteProxy());
      var _ = launcher.startListening();
      // It runs when the thread is free again, which is when the input has ended.
      reader.execute(endpoints::exit);
      return endpoints.awaitExit();
    } finally {
      reader.shutdown();
    }
  }
}
