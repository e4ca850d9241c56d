#include "node/cli/common/invoking_user.h"

#include <pwd.h>
#include <unistd.h>

#include <cstdlib>

#include "node/core/display_text.h"

namespace node::cli {

std::string invoking_user() {
  for (const char* variable : {"SUDO_USER", "LOGNAME", "USER"}) {
    const char* name = std::getenv(variable);
    if (name != nullptr && *name != 0) return escape_control(name);
  }
  const passwd* account = ::getpwuid(::getuid());
  return account == nullptr ? "" : escape_control(account->pw_name);
}

}  // namespace node::cli
