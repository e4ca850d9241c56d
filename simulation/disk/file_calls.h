// Intercepts the C library calls that write and sync files in watched folders.
//
// The .cc file overrides pwrite(), writev(), fdatasync(), fsync(), posix_fallocate(), statvfs(),
// unlink() and remove() for the whole program, including shared libraries. It finds the folder from
// the descriptor's path, so it need not track open() and close().
//
// The program must be single-threaded while any folder is watched.
#pragma once

#include <functional>
#include <map>
#include <string>

namespace simulation {

class UnsyncedFiles;

// By path.
[[nodiscard]] std::map<std::string, UnsyncedFiles*, std::less<>>& watched_folders();

}  // namespace simulation
