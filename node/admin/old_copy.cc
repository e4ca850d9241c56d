#include "node/admin/old_copy.h"

#include "crdt/repository/catch_up_stage.h"

namespace node {

bool has_old_copy(const AdminContext& context) {
  return crdt::is_old_copy(context.repository.recovery().catching_up());
}

bool refuse_with_old_copy(AdminContext& context, const AdminRequest& request) {
  if (!has_old_copy(context)) return false;
  refuse(context, request, 503,
         "this peer has an old copy of its data, and is catching up with the others; use another "
         "peer, or remove those that are gone with `muster peers remove NAME --force`");
  return true;
}

}  // namespace node
