package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;

import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.FileOwner;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.sweep.fs.Ownership;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The ways in which operators put a data directory on disks. */
final class Layouts {
    private static final Ownership.Account ACCOUNT = new Ownership.Account("node");

    private Layouts() {}

    /** The commands run as root, and the node under an account of its own. */
    static void giveToNode(Path data) throws IOException {
        for (Path child : Folders.list(data)) {
            new FileOwner(ACCOUNT, ACCOUNT).give(child.toRealPath());
        }
        new FileOwner(ACCOUNT, ACCOUNT).give(data.toRealPath());
    }

    static void checkOwnedByNode(Path data) throws IOException {
        for (Path file : filesIn(data)) {
            assertEquals(ACCOUNT, FileOwner.of(file).user(), file.toString());
        }
    }

    /** The data directory, on a disk that nothing else uses. */
    static Path dataOf(SimFileSystem files) {
        return files.getPath("/volume/data");
    }

    /** The operator's own folder. */
    static Path homeOf(SimFileSystem files) {
        return files.getPath("/home");
    }

    static SimFileSystem newMachine() throws IOException {
        SimFileSystem files = SimFileSystem.create();
        files.mount(dataOf(files).getParent());
        Files.createDirectory(homeOf(files));
        return files.synced();
    }

    /** May move the directory, or one of its folders, to a disk of its own. Returns what it has done. */
    static String vary(SimFileSystem files, Random random) throws IOException {
        Path data = dataOf(files);
        List<Path> folders = Stream.concat(
                        Stream.of(data), Folders.list(data).stream().filter(Files::isDirectory))
                .toList();
        return move(files, folders.get(random.nextInt(folders.size())), random.nextInt(4));
    }

    /** @param how 0 for a link, 1 for a mount point, and more for no change */
    static String move(SimFileSystem files, Path folder, int how) throws IOException {
        if (how > 1) {
            return "";
        }
        Path other = files.getPath("/other/folder");
        files.mount(other.getParent());
        Folders.replaceContent(folder, other);
        Directories.delete(folder);
        if (how == 0) {
            Files.createSymbolicLink(folder, other);
            return ", " + folder + " is a link";
        }
        files.mount(folder);
        Folders.replaceContent(other, folder);
        Directories.delete(other);
        return ", " + folder + " is mounted";
    }

    /** The regular files below a folder, through links, in the order of their names. */
    static List<Path> filesIn(Path folder) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path child : Folders.list(folder)) {
            files.addAll(Files.isDirectory(child) ? filesIn(child) : List.of(child));
        }
        return files;
    }
}
