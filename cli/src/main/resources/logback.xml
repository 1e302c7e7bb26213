<configuration>
    <!-- The library's own start-up messages would otherwise mix with ours. -->
    <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
    <conversionRule conversionWord="text" class="dev.seaworthy.cli.LogText"/>
    <conversionRule conversionWord="trace" class="dev.seaworthy.cli.LogTrace"/>
    <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
        <target>System.err</target>
        <encoder>
            <pattern>%d{"yyyy-MM-dd'T'HH:mm:ss.SSSXXX", UTC} %level %logger{0}: %text%n%trace</pattern>
        </encoder>
    </appender>
    <!-- Netty warns if it finds no hardware address, which it only uses to name channels. -->
    <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
    <root level="WARN">
        <appender-ref ref="stderr"/>
    </root>
</configuration>
