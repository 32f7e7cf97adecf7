package io.timecoin.operator.controller;

import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.timecoin.api.text.TextLocale;
import io.timecoin.operator.controller.jobs.BackupTransfer;
import io.timecoin.operator.controller.objectstore.BackupKeysFile;
import io.timecoin.operator.controller.objectstore.ObjectStoreCommand;
import io.timecoin.operator.controller.objectstore.ObjectStoreException;
import io.timecoin.operator.platform.kubernetes.StoreOptions;
import java.io.IOException;
import java.util.List;

/** Entry point of the image. With arguments it transfers a backup, and starts no Quarkus. */
@QuarkusMain
public final class OperatorMain {
    private OperatorMain() {}

    public static void main(String... arguments) {
        TextLocale.install();
        if (arguments.length == 0) {
            Quarkus.run();
            return;
        }
        try {
            switch (arguments[0]) {
                case ObjectStoreCommand.UPLOAD, ObjectStoreCommand.UPLOAD_LOG, StoreOptions.DOWNLOAD ->
                        System.out.println(ObjectStoreCommand.run(List.of(arguments)));
                case BackupKeysFile.COMMAND -> System.out.println(BackupKeysFile.run(List.of(arguments)));
                default -> BackupTransfer.run(List.of(arguments));
            }
        } catch (ObjectStoreException e) {
            System.err.println(e.getMessage());
            System.exit(e.exitCode());
        } catch (IOException | IllegalArgumentException e) {
            System.err.println(e);
            System.exit(1);
        }
    }
}
