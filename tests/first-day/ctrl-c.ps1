# Presses Ctrl+C in the console of another process.
param([uint32] $Target)
$kernel = Add-Type -Name Kernel -Namespace Reconcile -PassThru -MemberDefinition @'
[DllImport("kernel32.dll")] public static extern bool FreeConsole();
[DllImport("kernel32.dll")] public static extern bool AttachConsole(uint process);
[DllImport("kernel32.dll")] public static extern bool SetConsoleCtrlHandler(IntPtr handler, bool add);
[DllImport("kernel32.dll")] public static extern bool GenerateConsoleCtrlEvent(uint signal, uint group);
'@
[void] $kernel::FreeConsole()
if (-not $kernel::AttachConsole($Target)) { exit 1 }
# This script is on that console now, and must outlive the key.
[void] $kernel::SetConsoleCtrlHandler([IntPtr]::Zero, $true)
if (-not $kernel::GenerateConsoleCtrlEvent(0, 0)) { exit 2 }
