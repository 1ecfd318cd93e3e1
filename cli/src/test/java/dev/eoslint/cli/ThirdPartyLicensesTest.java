package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ThirdPartyLicensesTest {

  private static final Path LICENSES = Path.of("target/classes/META-INF/licenses");
  private static final Path INDEX = LICENSES.resolve("THIRD-PARTY.txt");
  private static final Pattern LIBRARY = Pattern.compile("(?m)^ +([\\w.-]+:[\\w.-]+)");
  private static final Pattern HEADING = Pattern.compile("(?m)^== .*: (.*)$");

  private static final Map<String, String> LAST_WORDS =
      Map.of(
          "LICENSE", "limitations under the License.",
          "EPL-1.0.txt", "jury trial in any resulting litigation.",
          "EPL-2.0.txt", "accurate notices of copyright ownership.",
          "BSD-2-Clause.txt", "POSSIBILITY OF SUCH DAMAGE.",
          "BSD-3-Clause.txt", "POSSIBILITY OF SUCH DAMAGE.",
          "MIT.txt", "OTHER DEALINGS IN THE SOFTWARE.");

  @Test
  void listsExactlyTheBundledLibraries() throws IOException {
    List<String> bundled = find(LIBRARY, Path.of("target/bundled-libraries.txt"));

    assertThat(find(LIBRARY, INDEX)).isNotEmpty().containsExactlyInAnyOrderElementsOf(bundled);
  }

  @Test
  void shipsEachListedLicenseToItsEnd() throws IOException {
    List<String> files = find(HEADING, INDEX);

    assertThat(files).containsExactlyInAnyOrderElementsOf(LAST_WORDS.keySet());
    for (String file : files) {
      String text = Files.readString(LICENSES.resolve(file)).strip().replaceAll("\\s+", " ");
      assertThat(text).as(file).endsWith(LAST_WORDS.get(file));
    }
  }

  private static List<String> find(Pattern pattern, Path file) throws IOException {
    return pattern.matcher(Files.readString(file)).results().map(match -> match.group(1)).toList();
  }
}
