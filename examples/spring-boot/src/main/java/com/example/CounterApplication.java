package com.example;

import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the counter over HTTP. Any member takes any request. */
@SpringBootApplication
@EnableConfigurationProperties(RaftMember.Settings.class)
@RestController
public class CounterApplication {
    private final RaftMember member;

    CounterApplication(RaftMember member) {
        this.member = member;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(CounterApplication.class, arguments);
    }

    @PostMapping("/counter")
    CompletableFuture<Long> increment() {
        return member.counter().callAsync(Counter::increment);
    }

    @GetMapping("/counter")
    CompletableFuture<Long> read() {
        return member.counter().callAsync(Counter::get);
    }
}
