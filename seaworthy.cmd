@echo off
rem The seaworthy command for Windows. In a checkout, it builds itself on first use and whenever a source file or
rem MAVEN_ARGS has changed. When installed, it uses the jars in the lib folder next to it.
rem
rem   JAVA_HOME             the JDK to use, 25 or newer; default: the java on the PATH
rem   SEAWORTHY_JAVA_OPTS   additional JVM options
rem   SEAWORTHY_CLASSPATH   classes to add after the command's own, such as your state machine
rem
rem It has no blocks in parentheses, which a path such as "Program Files (x86)" would end.
setlocal DisableDelayedExpansion
set "sw_home=%~dp0."
set "sw_java=java.exe"
if defined JAVA_HOME set "sw_java=%JAVA_HOME:"=%\bin\java.exe"

rem The output is, for example: openjdk full version "25.0.3+9-LTS"
set sw_version=0
for /f "tokens=4 delims=.+- " %%v in ('call "%sw_java%" -fullversion 2^>^&1') do set sw_version=%%v
set sw_version=%sw_version:"=%
set /a sw_version=sw_version
if %sw_version% lss 25 goto no_java

set "sw_jars=%sw_home%\lib"
set sw_sources=
if exist "%sw_jars%" goto run

rem Windows locks the jars of a running command, so each build is copied to a folder of its own.
set "sw_state=%sw_home%\cli\target\launcher-windows"
set sw_sources="-Dseaworthy.home=%sw_home%"
if not exist "%sw_state%\stamp" goto build
set /p sw_app=<"%sw_state%\stamp"
set "sw_jars=%sw_state%\%sw_app%"
"%sw_java%" -cp "%sw_jars%\*" dev.seaworthy.cli.StaleBuildCheck "%sw_home%" "%sw_state%\stamp" "%sw_jars%\maven-args" <nul
if not errorlevel 1 goto run

:build
>&2 echo building seaworthy ...
if not exist "%sw_state%" mkdir "%sw_state%"
rem Only one process can have the log open, so it is also the lock.
set sw_build=locked
call :package >"%sw_state%\build.log"
if %sw_build%==locked goto build_locked
if %sw_build%==failed goto build_failed

:run
rem The shell script explains these options. The JVM chooses the garbage collector.
set sw_jvm=-XX:TieredStopAtLevel=1
for %%c in (campaign check explore hash replay shrink sim zoo) do if "%~1"=="%%c" set sw_jvm=
if "%~1"=="node" set sw_jvm=-XX:MaxGCPauseMillis=25 -XX:+ExitOnOutOfMemoryError -Dio.netty.leakDetection.level=disabled
set sw_early=-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider
set sw_tls=-XX:CompileCommand=quiet "%sw_early%.GHASH::*,0.005" "%sw_early%.CounterMode::*,0.005"
if "%~1"=="node" set sw_jvm=%sw_jvm% %sw_tls% -Dkeystore.pkcs12.keyPbeIterationCount=1
set sw_jvm=%sw_jvm% -Dfile.encoding=UTF-8 -ea:dev.seaworthy... -XX:-OmitStackTraceInFastThrow -XX:+EnableDynamicAgentLoading
set sw_jvm=%sw_jvm% --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
set "sw_path=%sw_jars%\*"
if defined SEAWORTHY_CLASSPATH set "sw_path=%sw_path%;%SEAWORTHY_CLASSPATH%"

rem Lets the command detect characters that Java has replaced.
set sw_arguments=%*

rem The command prints UTF-8. Without the redirection, chcp would consume its standard input.
set sw_page=
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set sw_page=%%p
if defined sw_page chcp 65001 >nul <nul
rem The rest of the line also runs after Ctrl+C.
"%sw_java%" %sw_jvm% %sw_sources% %SEAWORTHY_JAVA_OPTS% -cp "%sw_path%" dev.seaworthy.cli.Main %* & call :restore
exit /b %sw_status%

:restore
set sw_status=%errorlevel%
if defined sw_page chcp %sw_page% >nul <nul
exit /b

:no_java
>&2 echo seaworthy: JDK 25 or newer required, but "%sw_java%" is missing or older: put java on the PATH or set JAVA_HOME
exit /b 70

:build_failed
>&2 type "%sw_state%\build.log"
>&2 echo seaworthy: the build failed
exit /b 70

:build_locked
>&2 echo seaworthy: cannot write to "%sw_state%": if another command is building, wait for it
exit /b 70

:package
set sw_build=failed
set sw_app=app.%RANDOM%%RANDOM%
set "sw_jars=%sw_state%\%sw_app%"
>"%sw_state%\stamp.new" echo %sw_app%
if exist "%sw_home%\cli\target\lib" rmdir /s /q "%sw_home%\cli\target\lib"
if exist "%sw_home%\cli\target\seaworthy-cli-*.jar" del /q "%sw_home%\cli\target\seaworthy-cli-*.jar"
pushd "%sw_home%"
call "%sw_home%\mvnw.cmd" -q -B -ntp -Dquick -pl cli -am package 2>&1 <nul
set sw_status=%errorlevel%
popd
if not %sw_status%==0 exit /b
rem Renaming fails for the folders that running commands use.
pushd "%sw_state%"
for /d %%d in (app.*) do ren %%d unused.%%d 2>nul
for /d %%d in (unused.*) do rmdir /s /q %%d
popd
mkdir "%sw_jars%"
copy /y "%sw_home%\cli\target\lib\*.jar" "%sw_jars%"
if errorlevel 1 exit /b
copy /y "%sw_home%\cli\target\seaworthy-cli-*.jar" "%sw_jars%"
if errorlevel 1 exit /b
"%sw_java%" -cp "%sw_jars%\*" dev.seaworthy.cli.StaleBuildCheck --record "%sw_jars%\maven-args" <nul
if errorlevel 1 exit /b
move /y "%sw_state%\stamp.new" "%sw_state%\stamp"
if errorlevel 1 exit /b
set sw_build=done
exit /b
