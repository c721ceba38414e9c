// Lets Go programs run under Wine 8. They all load bcryptprimitives.dll when they start,
// which that Wine does not have, so this file is built under that name.
#include <string.h>
#include <windows.h>
#include <ntsecapi.h>

// The Go runtime takes its random numbers from here.
__declspec(dllexport) BOOL WINAPI ProcessPrng(BYTE *buffer, SIZE_T size) {
	return RtlGenRandom(buffer, size);
}

// os.RemoveAll first tries a way of deleting that Wine 8 lacks. It tries the older way
// only if it gets the error of an old Windows.
enum { dispositionEx = 64, invalidInfoClass = 0xC0000003 };

static const char hooked[] = "NtSetInformationFile";

static LONG WINAPI setInformation(HANDLE file, void *status, void *data, ULONG size, int kind) {
	if (kind == dispositionEx) {
		return invalidInfoClass;
	}
	__typeof__(&setInformation) original = (void *)GetProcAddress(GetModuleHandleA("ntdll.dll"), hooked);
	return original(file, status, data, size, kind);
}

static FARPROC WINAPI lookUp(HMODULE module, const char *name) {
	if (!IS_INTRESOURCE(name) && strcmp(name, hooked) == 0) {
		return (FARPROC)setInformation;
	}
	return GetProcAddress(module, name);
}

// Go finds system calls with GetProcAddress. This puts lookUp in its place in the program's
// table of imports, which Go's linker leaves writable.
__attribute__((constructor)) static void install(void) {
	BYTE *program = (BYTE *)GetModuleHandleA(NULL);
	IMAGE_NT_HEADERS *header = (void *)(program + ((IMAGE_DOS_HEADER *)program)->e_lfanew);
	IMAGE_DATA_DIRECTORY table = header->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IAT];

	void **imports = (void **)(program + table.VirtualAddress);
	for (size_t i = 0; i < table.Size / sizeof *imports; i++) {
		if (imports[i] == (void *)GetProcAddress) {
			imports[i] = (void *)lookUp;
		}
	}
}
