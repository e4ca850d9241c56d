// The routes by which an operator, or a manager of its team, handles the tokens of one service.
#pragma once

#include "node/admin/api.h"

namespace node {

void serve_service_tokens(AdminContext& context, const AdminRequest& request);
// This peer chooses the name.
void serve_new_service_token(AdminContext& context, const AdminRequest& request);
void serve_revoke_service_token(AdminContext& context, const AdminRequest& request);

}  // namespace node
