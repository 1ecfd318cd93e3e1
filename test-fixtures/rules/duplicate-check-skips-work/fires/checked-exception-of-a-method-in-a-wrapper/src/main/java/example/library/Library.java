package example.library;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class Library {}
