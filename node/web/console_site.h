// Serves the console's files so that browsers keep them.
//
// The front page is never cached. It names every other file with a hash of its content in the
// query, which a peer of another release ignores. Only a file with that hash may be kept.
#pragma once

#include <string_view>

#include "node/admin/api.h"

namespace node {

// An empty path is the front page.
void send_console_file(AdminContext& context, const AdminRequest& request, std::string_view path);

}  // namespace node
