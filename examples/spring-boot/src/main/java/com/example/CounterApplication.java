package com.example;

import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

/** Serves the counter over HTTP. Any member takes any request. */
@SpringBootApplication
public class CounterApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(CounterApplication.class, arguments);
    }

    @Bean
    Service<Counter> service() {
        return Service.of(Counter.class, Counter.Rules::new);
    }

    @RestController
    record Endpoints(ServiceClient<Counter> client) {
        /** A request that is repeated with the same key is counted once. */
        @PostMapping("/counter")
        long increment(@RequestHeader("Idempotency-Key") Optional<String> key) {
            return key.map(client::withIdempotencyHeader).orElse(client).blocking().increment();
        }

        @GetMapping("/counter")
        long read() {
            return client.blocking().get();
        }
    }
}
