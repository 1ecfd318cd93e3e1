package com.acme.ferry;

import org.springframework.boot.autoconfigure.SpringBootApplication;

@SpringBootApplication
class FerryApplication {}
