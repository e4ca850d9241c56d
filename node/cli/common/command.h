// The interface between a subcommand of `muster` and node/main.cc.
//
// add_<name>(app, action) adds the subcommand and its options to `app`. When the subcommand is
// parsed, it stores a function in `action`. main() runs that function, which returns an exit code:
//
// - 0: success.
// - 1: the command was attempted and failed.
// - 2: the arguments, the configuration or the store are invalid.
// - 3: the change was made, but fewer peers confirmed it than --wait requires.
#pragma once

#include <functional>

#include "crdt/base/result.h"

namespace CLI {
class App;  // Forward-declared, because CLI11's headers take seconds to compile.
}

namespace node::cli {

inline constexpr int kDone = 0;
inline constexpr int kFailed = 1;
inline constexpr int kUnusable = 2;
inline constexpr int kTooFew = 3;

using Action = std::function<int()>;

// Prints the error to standard error and returns `code`.
int failed(const crdt::Error& error, int code = kFailed);

}  // namespace node::cli
