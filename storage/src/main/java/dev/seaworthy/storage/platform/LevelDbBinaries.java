package dev.seaworthy.storage.platform;

import java.util.List;
import java.util.stream.Stream;
import org.fusesource.hawtjni.runtime.Library;

/** Finds the native library of LevelDB for a platform. Stateless. */
public final class LevelDbBinaries {
    private LevelDbBinaries() {}

    /** The places in the jars where the library may be, best first. Those for x86 have no folder for the processor. */
    public static List<String> resources(OperatingSystem system, String architecture) {
        boolean x86 = architecture.matches("x86|i[3-6]86");
        String bits = x86 || architecture.equals("arm") ? "32" : "64";
        String own = switch (system) {
            case LINUX -> "linux" + bits + "/" + architecture + "/libleveldbjni.so";
            case MACOS -> "osx" + bits + "/" + architecture + "/libleveldbjni.jnilib";
            case WINDOWS -> "windows" + bits + "/" + architecture + "/leveldbjni.dll";
            case OTHER -> Library.getPlatform() + "/" + architecture + "/libleveldbjni.so";
        };
        String general = own.replace((system == OperatingSystem.MACOS ? bits : "") + "/" + architecture, "");
        Stream<String> places = x86 || architecture.matches("amd64|x86_64") ? Stream.of(own, general) : Stream.of(own);
        return places.map(place -> "META-INF/native/" + place).toList();
    }
}
