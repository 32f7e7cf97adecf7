package io.timecoin.simulator.scenario;

import io.timecoin.simulator.Simulate;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Loads a second copy of the project's classes with defects planted in their bytecode, so that production code needs no
 * switches. A defect is active only while its scenario runs. All defects therefore share one copy, which is compiled to
 * machine code once.
 */
public final class DefectiveBuild extends ClassLoader {
    private static final String PROJECT = "io.timecoin.";

    private static final ScopedValue<String> ACTIVE = ScopedValue.newInstance();

    private final List<Defect> defects;
    private final Set<Defect> planted = ConcurrentHashMap.newKeySet();

    public DefectiveBuild(List<Defect> defects) {
        super(DefectiveBuild.class.getClassLoader());
        this.defects = List.copyOf(defects);
    }

    /** Called by the rewritten classes. */
    public static boolean isActive(String defect) {
        return ACTIVE.isBound() && ACTIVE.get().equals(defect);
    }

    /**
     * Runs the defect's scenario with one seed after the other, up to this many.
     *
     * @return what the simulator printed for the first seed that failed
     * @throws IllegalArgumentException if the class has no such method or call
     */
    public Optional<String> firstViolation(Defect defect, int seeds) throws ReflectiveOperationException {
        return firstViolation(defect, LongStream.range(defect.firstSeed(), defect.firstSeed() + seeds));
    }

    /** The same with these seeds. */
    Optional<String> firstViolation(Defect defect, LongStream seeds) throws ReflectiveOperationException {
        loadClass(PROJECT + defect.type());
        if (!planted.contains(defect)) {
            throw new IllegalArgumentException("found no place for the defect " + defect);
        }
        var run = loadClass(Simulate.class.getName()).getMethod("run", String[].class, PrintStream.class);
        for (long seed : seeds.toArray()) {
            String[] arguments = {"--scenario", defect.scenario().commandName(), "--seed", String.valueOf(seed)};
            ByteArrayOutputStream printed = new ByteArrayOutputStream();
            PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
            if (!ScopedValue.where(ACTIVE, defect.name()).call(() -> run.invoke(null, arguments, out)).equals(0)) {
                return Optional.of(printed.toString(StandardCharsets.UTF_8));
            }
        }
        return Optional.empty();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PROJECT) || name.equals(DefectiveBuild.class.getName())) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream original = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (original == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = original.readAllBytes();
            for (Defect defect : defects) {
                if (name.equals(PROJECT + defect.type())) {
                    bytes = plant(defect, bytes);
                }
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] plant(Defect defect, byte[] bytes) {
        ClassFile files =
                ClassFile.of(
                        ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofClassLoading(getParent())));
        ClassModel model = files.parse(bytes);
        return files.transformClass(
                model,
                ClassTransform.transformingMethodBodies(
                        method -> method.methodName().stringValue().matches(changedMethods(defect)), mutation(defect)));
    }

    private static String changedMethods(Defect defect) {
        return defect.mutation() instanceof Defect.CallReturns
                ? "(lambda\\$)?(" + defect.methods() + ")(\\$.*)?"
                : defect.methods();
    }

    private CodeTransform mutation(Defect defect) {
        return switch (defect.mutation()) {
            case Defect.Returns(Object result) -> startingWith(defect, code -> code.return_(pushResult(code, result)));
            case Defect.DoesNothing() -> startingWith(defect, CodeBuilder::return_);
            case Defect.IgnoresArgument() -> startingWith(defect, code -> code.aconst_null().astore(1));
            case Defect.CallReturns(String callee, Object result) -> replacingCalls(defect, callee, result);
            case Defect.Calls(Class<?> substitutes) ->
                    startingWith(defect, code -> call(code, substitutes, defect.methods()));
        };
    }

    private static void call(CodeBuilder code, Class<?> owner, String name) {
        Method method =
                Stream.of(owner.getMethods()).filter(one -> one.getName().equals(name)).findFirst().orElseThrow();
        MethodTypeDesc type =
                MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                        .describeConstable()
                        .orElseThrow();
        int slot = 0;
        for (ClassDesc parameter : type.parameterList()) {
            code.loadLocal(TypeKind.from(parameter), slot);
            slot += TypeKind.from(parameter).slotSize();
        }
        code.invokestatic(ClassDesc.of(owner.getName()), name, type);
        if (method.getReturnType() != void.class) {
            code.return_(TypeKind.from(type.returnType()));
        }
    }

    private CodeTransform startingWith(Defect defect, Consumer<CodeBuilder> prefix) {
        return new CodeTransform() {
            @Override
            public void atStart(CodeBuilder code) {
                ifActive(code, defect, prefix);
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
                code.with(element);
            }
        };
    }

    /** The call is still made, and its result is replaced. */
    private CodeTransform replacingCalls(Defect defect, String callee, Object result) {
        return (code, element) -> {
            code.with(element);
            if (element instanceof InvokeInstruction call && call.name().equalsString(callee)) {
                boolean isWide = TypeKind.from(call.typeSymbol().returnType()).slotSize() == 2;
                ifActive(code, defect, then -> pushResult(isWide ? then.pop2() : then.pop(), result));
            }
        };
    }

    private void ifActive(CodeBuilder code, Defect defect, Consumer<CodeBuilder> then) {
        planted.add(defect);
        code.loadConstant(defect.name())
                .invokestatic(
                        ClassDesc.of(DefectiveBuild.class.getName()),
                        "isActive",
                        MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_String))
                .ifThen(then::accept);
    }

    private static TypeKind pushResult(CodeBuilder code, Object result) {
        if (result.equals(Optional.empty()) || result.equals(List.of())) {
            boolean isStream = result instanceof List;
            ClassDesc type = ClassDesc.of((isStream ? Stream.class : Optional.class).getName());
            code.invokestatic(type, "empty", MethodTypeDesc.of(type), isStream);
            return TypeKind.REFERENCE;
        }
        ConstantDesc constant =
                result instanceof Boolean truth ? Integer.valueOf(truth ? 1 : 0) : (ConstantDesc) result;
        code.loadConstant(constant);
        return result instanceof Long ? TypeKind.LONG : TypeKind.INT;
    }
}
