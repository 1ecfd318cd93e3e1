package ferry.booth;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;

@SpringBootApplication
@Import(ferry.common.Wiring.class)
public class Application {}
