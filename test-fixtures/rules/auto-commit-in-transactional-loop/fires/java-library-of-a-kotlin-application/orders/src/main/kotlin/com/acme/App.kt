package com.acme

import org.springframework.boot.autoconfigure.SpringBootApplication

@SpringBootApplication
class App
