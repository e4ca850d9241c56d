#include "node/admin/old_copy.h"

namespace node {

bool refuse_with_old_copy(AdminContext& context, const AdminRequest& request) {
  if (!context.has_old_copy) return false;
  refuse(context, request, 503,
         "this peer has an old copy of its data, and is catching up with the others; use another "
         "peer, or remove those that are gone with `muster peers remove NAME --force`");
  return true;
}

}  // namespace node
