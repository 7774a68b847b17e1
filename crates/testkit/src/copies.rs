//! Many rows, made of a few.

use super::world::{TestWorld, text};

/// Copies each row of a table so many times. The columns that have to differ are given as SQL has a list of texts; the copies'
/// values end with `x` and a number.
pub async fn copy_rows(world: &TestWorld, table: &str, differ: &str, copies: usize) {
    let columns = format!(
        "SELECT group_concat(name), group_concat(CASE WHEN name IN ({differ}) THEN name || '||''x''||n.value' ELSE name END) \
         FROM pragma_table_info(?1) WHERE name <> 'seq'"
    );
    let names = world.sql(columns.leak(), vec![table.into()]).await;
    let copy = format!(
        "WITH RECURSIVE n (value) AS (SELECT 1 WHERE ?1 > 0 UNION ALL SELECT value + 1 FROM n WHERE value < ?1) \
         INSERT INTO {table} ({}) SELECT {} FROM {table}, n",
        text(&names[0][0]),
        text(&names[0][1])
    );
    let copies = i64::try_from(copies).expect("few enough");
    world.sql(copy.leak(), vec![copies.into()]).await;
}
