@echo off
rem Starts eoslint. With --prepare, it makes the class-data archive that speeds up later starts.
rem
rem JAVA_HOME             the Java to use (17 or newer) instead of the one on the PATH
rem EOSLINT_JAVA_OPTIONS  more options for Java, such as -Xmx2g
rem EOSLINT_CACHE         the folder for the class-data archive, libraries and results, or 'off'
setlocal EnableExtensions DisableDelayedExpansion

for %%F in ("%~dp0..\lib") do set "libraries=%%~fF"
set "jar=%libraries%\eoslint.jar"
set "options=%libraries%\jvm.options"

set "java="
for %%F in (java.exe) do set "java=%%~$PATH:F"
if defined JAVA_HOME set "java=%JAVA_HOME%\bin\java.exe"
if not exist "%java%" goto noJava

rem An archive serves one Java and one jar, so it is named after their sizes and times.
set "cache=%LOCALAPPDATA%\eoslint"
if defined EOSLINT_CACHE set "cache=%EOSLINT_CACHE%"
for %%F in ("%java%") do set "state=%%~zF-%%~tF"
for %%F in ("%jar%") do set "state=%state%-%%~zF-%%~tF"
set "state=%state:/=%"
set "state=%state::=%"
set "archive=%cache%\classes-%state: =%.jsa"
set "checking=-Xshare:on -XX:+VerifySharedSpaces"
if "%~1"=="--prepare" goto prepare

set collector="@%libraries%\collector.options"
set "sharing="
if exist "%archive%" for %%F in ("%archive%") do if not "%%~zF"=="0" set sharing="-XX:SharedArchiveFile=%%~fF"

rem Java logs to standard output, where a report may go, and jvm.options cannot stop all of that: Java
rem has by then warned of options such as -Xloggc in the first two variables, and reads the third later.
rem Late expansion keeps their quotes and the bars of http.nonProxyHosts. It is off for paths, which may
rem hold an exclamation mark.
setlocal EnableDelayedExpansion
if defined JAVA_TOOL_OPTIONS set "JAVA_TOOL_OPTIONS=-Xlog:disable !JAVA_TOOL_OPTIONS!"
if defined JDK_JAVA_OPTIONS set "JDK_JAVA_OPTIONS=-Xlog:disable !JDK_JAVA_OPTIONS!"
if defined _JAVA_OPTIONS set "_JAVA_OPTIONS=!_JAVA_OPTIONS! -Xlog:all=off -XX:-PrintGC -XX:-PrintGCDetails"
setlocal DisableDelayedExpansion

rem Java crashes on a damaged archive, unless it is told to compare the checksums before it uses one.
if not defined sharing goto settle
"%java%" "@%options%" %collector% %sharing% %EOSLINT_JAVA_OPTIONS% %checking% --dry-run -jar "%jar%" >nul 2>&1
if %ERRORLEVEL% equ 0 goto run
call :discardIfDamaged
if %ERRORLEVEL% neq 0 set "sharing="

:settle
rem Gives up the options that only save time until Java starts. Only Java can tell which of them go with
rem the user's, since those may be in files. If it does not start, it exits with 1, the code for findings.
"%java%" "@%options%" %collector% %sharing% %EOSLINT_JAVA_OPTIONS% --dry-run -jar "%jar%" >nul 2>&1
if %ERRORLEVEL% equ 0 goto run
set "collector="
"%java%" "@%options%" %sharing% %EOSLINT_JAVA_OPTIONS% --dry-run -jar "%jar%" >nul 2>&1
if %ERRORLEVEL% equ 0 goto run
set "sharing="
"%java%" "@%options%" %EOSLINT_JAVA_OPTIONS% --dry-run -jar "%jar%" 1>&2
if %ERRORLEVEL% neq 0 goto noStart

:run
"%java%" "@%options%" %collector% %sharing% %EOSLINT_JAVA_OPTIONS% -jar "%jar%" %*
exit /b %ERRORLEVEL%

:prepare
if "%cache%"=="off" goto noArchive
mkdir "%cache%" 2>nul
if exist "%archive%" call :discardIfDamaged
"%java%" "@%options%" -cp "%jar%" dev.eoslint.cli.archive.SampleRun "%jar%" "%options%" "%archive%" >nul 2>&1
if not errorlevel 1 exit /b 0

:noArchive
>&2 echo error: The class-data archive cannot be made. eoslint works without one.
exit /b 3

rem Tries the archive without the user's options, since some of those rule out a whole one too.
:discardIfDamaged
setlocal
set "JAVA_TOOL_OPTIONS="
set "JDK_JAVA_OPTIONS="
set "_JAVA_OPTIONS="
"%java%" "@%options%" "-XX:SharedArchiveFile=%archive%" %checking% --dry-run -jar "%jar%" >nul 2>&1
if %ERRORLEVEL% equ 0 exit /b 0
del /f /q "%archive%" >nul 2>&1
exit /b 1

:noStart
>&2 echo error: Java cannot run eoslint, which needs Java 25 or newer. Check its version, the free memory, and the options in EOSLINT_JAVA_OPTIONS, JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS and _JAVA_OPTIONS.
exit /b 3

:noJava
>&2 echo error: eoslint needs Java 25 or newer. Install it, or set JAVA_HOME.
exit /b 3
