// The commit that this program was built from. A seed reproduces a run only on the same commit.
#pragma once

namespace simulation {

// The short hash, with "-dirty" if files were modified, or "unknown" outside a repository. CMake
// regenerates the definition in each build.
extern const char* const kCommit;

}  // namespace simulation
