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
set "sharing="
if "%~1"=="--prepare" goto prepare
if exist "%archive%" goto share

rem Java itself would exit with 1, the code for findings.
"%java%" --dry-run -jar "%jar%" 1>&2
if errorlevel 1 goto noJava
goto run

:share
for %%F in ("%archive%") do if not "%%~zF"=="0" set sharing="-XX:SharedArchiveFile=%%~fF"

:run
rem The language server runs long enough for the optimizing compiler to pay off.
if "%~1"=="lsp" set "EOSLINT_JAVA_OPTIONS=-XX:TieredStopAtLevel=4 %EOSLINT_JAVA_OPTIONS%"
"%java%" "@%options%" %sharing% %EOSLINT_JAVA_OPTIONS% -jar "%jar%" %*
exit /b %ERRORLEVEL%

:prepare
if "%cache%"=="off" goto noArchive
mkdir "%cache%" 2>nul
"%java%" "@%options%" -cp "%jar%" dev.eoslint.cli.archive.ClassArchive "%jar%" "%options%" "%archive%" >nul 2>&1
if not errorlevel 1 exit /b 0

:noArchive
>&2 echo error: The class-data archive cannot be made. eoslint works without one.
exit /b 3

:noJava
>&2 echo error: eoslint needs Java 17 or newer. Install it, or set JAVA_HOME.
exit /b 3
